#!/usr/bin/env python3
"""Goal: the lot history, the sensor history and the exports agree after corrections, also if the sensor service was down.
Method: runs the commands of docs/guide/lot-records.md on three sites. Usage: test_lot_records.py PROGRAM_FOLDER"""
import csv
import hashlib
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
from pilot_plant import SITES, PilotPlant, check  # noqa: E402
from process_plant import enter_own_network, until  # noqa: E402

ROUTES = "Product,Op,Tool,Minutes,Material,Measurement,Min,Max\nP,10,COATER,5,Resist,film,90,110\nP,20,BENCH,5,,,,\n"
RESULTS = "Lot,Slot,THK\nL7,1,99.5\nL7,2,101\nMean,,100.25\n"


def exported(plant, *words):
    path = plant.path("export.csv")
    if plant.run(*words[:2], path, *words[2:])[0] != 0:
        return []
    with open(path, encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


def wait_for_values(plant, values):
    def good_readings():
        return sorted(float(row["value"]) for row in exported(plant, "history", "export") if row["quality"] == "good")

    until(f"the good readings are {values}", lambda: good_readings() == values, interval_s=0.3)
    recorded = sorted(float(row["value"]) for row in exported(plant, "lots", "export"))
    check(recorded == values, f"the lot export has {recorded}")


def run_line(plant):
    def lots(words, *more):
        return plant.do("lots", *words.split(), *more)

    Path(plant.path("scan.csv")).write_text(RESULTS)
    lots("start P --lot L7 --wafers 2 --attribute customer=ACME")
    lots("track-in l7 --station coater --op 10 --material Resist=R-71")
    lots("track-out L7 --op 10 --column film=THK --values", plant.path("scan.csv"))
    check(hashlib.sha256(RESULTS.encode()).hexdigest() in lots("show L7"), "the file's checksum is not recorded")
    lots("track-in L7 --station BENCH --op 20")
    lots("track-out L7 --op 20")
    wait_for_values(plant, [99.5, 101])

    plant.stop([f"sensors-{site}" for site in SITES])
    lots("correct L7 --op 10 --value film@1=95.9 --material Resist=R-17 --reason typo")
    plant.start_services(["sensors"], SITES)
    wait_for_values(plant, [95.9, 101])
    Path(plant.path("scan.csv")).write_text(RESULTS.replace("99.5", "95.9").replace("101", "102"))
    lots("correct L7 --op 10 --reason rescan --column film=THK --values", plant.path("scan.csv"))
    wait_for_values(plant, [95.9, 102])
    check("98.95" in plant.do("history", "lot", "L7"), "the step's mean is not that of the corrected values")

    lots("trace --material r-17 --hold")
    check(plant.query("lots", "show", "L7")["state"] == "held", "the recall has not held the finished lot")
    check(plant.query("lots", "list", "--state", "held")["total"] == 1, "the held lot is not listed")
    until("the hold has an alarm", lambda: "lot.L7.held" in plant.do("alarms"))
    check(plant.run("lots", "ship", "L7", "--to", "ACME")[0] == 1, "a held lot was shipped")
    check(plant.run("lots", "release-hold", "L7")[0] == 1, "a recall was released without a reason")
    lots("release-hold L7 --reason inspected")
    check(plant.query("lots", "list", "--unshipped", "--attribute", "customer=acme")["total"] == 1, "the lot is not listed")
    certificate = lots("ship L7 --to ACME")
    check("was 99.5" in certificate and "inspected" in certificate, "the certificate is incomplete:\n" + certificate)
    (group,) = plant.query("report", "--from", "1h", "--by", "customer")["groups"]
    check((group["group"], group["outs"], group["wafers_shipped"]) == ("ACME", 1, 2), f"the report has {group}")


def main():
    enter_own_network()
    with tempfile.TemporaryDirectory() as folder, PilotPlant(Path(sys.argv[1]), Path(folder)) as plant:
        Path(folder, "sheets").mkdir()
        Path(folder, "sheets", "routes.csv").write_text(ROUTES)
        plant.begin(Path(folder, "sheets"))
        plant.wait_for_level("COATER")
        until("lot records are available", lambda: plant.ask("report", "--from", "1h"))
        run_line(plant)
    print("Passed.")


if __name__ == "__main__":
    main()
