// Goal: a device's registers become readings in its sensors' units, and a link or a register that
// fails is told as what it is. Method: libmodbus's own server in a thread, on a free port.
#include <QtTest>

#include "platform/config/reader.h"
#include "sensors/app/modbus_feed.h"
#include "sensors/config/modbus_file.h"
#include "unit/sensors/modbus_server.h"

using namespace cohort;
using namespace cohort::sensors;
using Server = test::ModbusServer;
using modbus::Register;
using modbus::Type;

namespace {

Register place(Type type, std::uint16_t address) {
  Register made;
  made.sensor = {"C1.t", "C1", "temperature", "°C"};
  made.type = type;
  made.address = address;
  return made;
}

QString fault_of(const std::string& device, std::vector<modbus::Device>* devices = nullptr) {
  const std::string text =
      "[plant]\nname = \"p\"\nclock_factor = 1\ndata_directory = \"d\"\n[[services]]\nname = "
      "\"sensors\"\nsites = [1]\n"
      "[[sites]]\nnumber = 1\nname = \"a\"\naddress = \"127.0.0.1\"\nport = 7401\n" +
      device;
  const auto plant = config::parse_plant_file(
      text, "/p", [devices](config::TableReader& root, const config::PlantFile& file) {
        auto found = modbus::read_devices(root, file);
        if (devices != nullptr) *devices = std::move(found);
      });
  return plant ? "none" : QString::fromStdString(plant.error().text);
}

}  // namespace

class TstModbus : public QObject {
  Q_OBJECT

  net::Runtime runtime_;
  int ups_ = 0;
  std::vector<std::string> downs_;
  std::vector<Reading> last_;

  std::unique_ptr<ModbusFeed> listen_to(std::uint16_t port, std::vector<Register> registers,
                                        std::uint8_t unit_id = 1) {
    ups_ = 0;
    downs_.clear();
    last_.clear();
    modbus::Device device;
    device.address = "127.0.0.1";
    device.port = port;
    device.unit_id = unit_id;
    device.period = millis(50);
    device.registers = std::move(registers);
    ModbusHandlers handlers;
    handlers.on_up = [this] { ++ups_; };
    handlers.on_down = [this](const std::string& reason) { downs_.push_back(reason); };
    handlers.on_readings = [this](const std::vector<Reading>& all) { last_ = all; };
    return std::make_unique<ModbusFeed>(runtime_, std::move(device), std::move(handlers));
  }
  template <typename Condition>
  bool until(Condition condition) {
    const MonotonicTime end = net::Runtime::now() + seconds(20);
    while (!condition() && net::Runtime::now() < end) {
      runtime_.context().run_one_for(std::chrono::milliseconds(20));
    }
    return condition();
  }

 private slots:
  void words_areReadAsTheirTypeSays() {
    const auto value = [](Register as, std::vector<std::uint16_t> words) {
      return modbus::value_of(as, words).value();
    };
    QCOMPARE(value(place(Type::kInt16, 0), {0xffff}), -1.0);
    QCOMPARE(value(place(Type::kUint16, 0), {0xffff}), 65535.0);
    QCOMPARE(value(place(Type::kInt32, 0), {0xffff, 0xfffe}), -2.0);
    QCOMPARE(value(place(Type::kUint32, 0), {1, 2}), 65538.0);
    QCOMPARE(value(place(Type::kFloat32, 0), {0x41cc, 0x0000}), 25.5);
    Register swapped = place(Type::kFloat32, 0);
    swapped.low_word_first = true;
    swapped.scale = 2;
    swapped.offset = -1;
    QCOMPARE(value(swapped, {0x0000, 0x41cc}), 50.0);
  }

  void configuredRegister_isDecoded_data() {
    QTest::addColumn<QString>("keys");
    QTest::addColumn<QList<quint16>>("words");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char* keys, const QList<quint16>& words, const char* expected) {
      QTest::newRow(keys) << keys << words << expected;
    };
    row("'uint64'", {1, 2, 3, 4}, "281483566841860");
    row("'uint64';low_word_first=true", {4, 3, 2, 1}, "281483566841860");
    row("'int64'", {0xffff, 0xffff, 0xffff, 0xfffe}, "-2");
    row("'float64'", {0x4039, 0x8000, 0, 0}, "25.5");
    row("'float64';low_word_first=true;low_byte_first=true", {0, 0, 0x0080, 0x3940}, "25.5");
    row("'float32';low_byte_first=true", {0xcc41, 0}, "25.5");
    row("'int16'", {0x8000}, "-32768");
    row("'int16';no_value=0x8000;scale=0.1;low_byte_first=true", {0x0080}, "no value");
    row("'int16';no_value=[32767,-32768]", {0x8000}, "no value");
    row("'int16';no_value=0x8000", {0x8001}, "-32767");
    row("'float32'", {0x7fc0, 0}, "no value");
    row("'float32';no_value=-9999", {0xc61c, 0x3c00}, "no value");
    row("'float32';no_value=-999.9", {0xc479, 0xf99a}, "no value");
    row("'float32';no_value=0x7f7fffff", {0x7f7f, 0xffff}, "no value");
    row("'int64';no_value='0x8000000000000000'", {0x8000, 0, 0, 0}, "no value");
    for (const char* keys :
         {"'int16';no_value=65536", "'int16';no_value=-32769", "'int16';no_value=-3276.8",
          "'int16';no_value=[1,'0x']", "'int16';no_value='0x10000'", "'float32';no_value=1e39"}) {
      row(keys, {}, "does not fit");
    }
  }

  void configuredRegister_isDecoded() {
    QFETCH(QString, keys);
    QFETCH(QList<quint16>, words);
    QFETCH(QString, expected);
    std::vector<modbus::Device> devices;
    const QString fault = fault_of(
        "[[modbus]]\nname='C1'\naddress='127.0.0.1'\nunit_id=255\n"
        "[[modbus.registers]]\nsensor='t'\nunit='K'\naddress=0\ntype=" +
            keys.replace(';', '\n').toStdString(),
        &devices);
    QVERIFY2(words.empty() ? fault.contains(expected) : fault == "none", qPrintable(fault));
    if (words.empty()) return;
    Server server;
    std::ranges::copy(words, server.holding());
    server.start();
    const auto feed = listen_to(server.port(), devices[0].registers, devices[0].unit_id);
    QVERIFY(until([this] { return !last_.empty(); }));
    QCOMPARE(last_[0].usable() ? QString::number(last_[0].value, 'g', 17) : "no value", expected);
  }

  void registers_becomeReadings_andARefusedOneIsBad() {
    Server server;
    server.holding()[2] = 215;
    server.input()[3] = 7;
    server.start();
    Register scaled = place(Type::kInt16, 2);
    scaled.scale = 0.1;
    scaled.error = 0.05;
    Register input = place(Type::kUint16, 3);
    input.table = modbus::Table::kInput;
    const auto feed = listen_to(server.port(), {scaled, input, place(Type::kInt16, 100)});
    QVERIFY(until([this] { return !last_.empty(); }));
    QCOMPARE(last_.size(), std::size_t{3});
    QCOMPARE(last_[0].value, 21.5);
    QCOMPARE(last_[0].value_error, 0.05);
    QVERIFY(last_[0].time_error_ns > 0 && last_[0].latest_ns() <= net::Runtime::wall_now().ns);
    QCOMPARE(last_[1].value, 7.0);
    QVERIFY(last_[0].usable() && last_[1].usable() && !last_[2].usable());
    QVERIFY(downs_.empty());
  }

  void device_thatGoes_isToldAsDown_andIsReadAgainOnceItIsBack() {
    auto server = std::make_unique<Server>();
    const std::uint16_t port = server->port();
    server->start();
    const auto feed = listen_to(port, {place(Type::kInt16, 0)});
    QVERIFY(until([this] { return !last_.empty(); }));
    server.reset();
    QVERIFY(until([this] { return !downs_.empty(); }));
    QVERIFY(!downs_.front().empty());
    last_.clear();
    server = std::make_unique<Server>(port);
    server->holding()[0] = 9;
    server->start();
    QVERIFY(until([this] { return !last_.empty(); }));
    QVERIFY(last_[0].value == 9 && ups_ >= 2);
  }

  void device_behindAGatewayThatCannotReachIt_isDown() {
    Server server;
    server.exception = MODBUS_EXCEPTION_GATEWAY_TARGET;
    server.start();
    const auto feed = listen_to(server.port(), {place(Type::kInt16, 0)});
    QVERIFY(until([this] { return !downs_.empty(); }));
    QVERIFY(ups_ == 0 && last_.empty());
    server.exception = MODBUS_EXCEPTION_ILLEGAL_DATA_ADDRESS;  // the device's own answer
    QVERIFY(until([this] { return !last_.empty(); }));
    QVERIFY(ups_ == 1 && !last_[0].usable());
  }

  void fault_ofADevice_isToldWithItsLineAndWhatIsAllowed() {
    const std::string device = "[[modbus]]\nname = \"C1\"\naddress = \"192.0.2.7\"\n";
    const std::string sensor = "[[modbus.registers]]\nsensor = \"t\"\nunit = \"K\"\naddress = 1\n";
    QCOMPARE(fault_of(device + sensor), QString("none"));
    QCOMPARE(fault_of(device + sensor + "type = \"int8\"\n"),
             QString("/p:20: key 'modbus[1].registers[1].type': 'int8' is unknown; allowed: int16, "
                     "uint16, int32, uint32, float32, int64, uint64, float64"));
    QVERIFY(fault_of(device + sensor + sensor)
                .startsWith("/p:21: key 'modbus[1].registers[2].sensor'"));
    QVERIFY(fault_of(device + "unit_id = 248\n" + sensor).contains("248 is reserved"));
    QVERIFY(fault_of(device).startsWith("/p:13: key 'modbus[1].registers': is missing"));
  }
};

QTEST_GUILESS_MAIN(TstModbus)
#include "tst_modbus.moc"
