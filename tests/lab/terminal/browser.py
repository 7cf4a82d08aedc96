"""An operator at the browser terminal, in Debian's Chromium. If COHORT_PICTURES names a folder, screenshots are saved there."""
import base64
import os
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

from process_plant import Failure, until
from selenium import webdriver
from selenium.common.exceptions import WebDriverException
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.keys import Keys

FIND = """const visible = [...document.querySelectorAll('button, a, input, select, textarea, summary')].filter(e => e.checkVisibility());
return visible.find(e => (e.getAttribute('aria-label') ?? e.querySelector('b')?.textContent ?? e.textContent) === arguments[0]) ?? null"""


class Browser:
    def __init__(self, profile: Path, *flags: str) -> None:
        options = webdriver.ChromeOptions()
        options.binary_location = shutil.which("chromium") or "chromium"
        for flag in ("--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
                     "--disable-component-update", "--disable-sync", "--disable-dev-shm-usage", f"--user-data-dir={profile}", *flags):
            options.add_argument(flag)
        if os.geteuid() == 0:
            options.add_argument("--no-sandbox")
        options.set_capability("goog:loggingPrefs", {"browser": "SEVERE"})
        self.driver = webdriver.Chrome(service=Service(shutil.which("chromedriver") or "chromedriver"), options=options)
        self.size = (0, 0)
        self.resize(1366, 768)

    def resize(self, width: int, height: int) -> None:
        self.size = (width, height)
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False})

    def script(self, source: str, *arguments: Any) -> Any:
        return self.driver.execute_script(source, *arguments)

    def text(self, selector: str = "body") -> str:
        return str(self.script("return document.querySelector(arguments[0])?.innerText ?? ''", selector)).replace("\u00a0", " ")

    def wait(self, what: str, condition: Callable[[], Any]) -> Any:
        def attempt() -> Any:
            try:
                return condition()
            except WebDriverException:  # The page is being replaced.
                return None

        try:
            return until(what, attempt, interval_s=0.02)
        except Failure as failure:
            self.picture("failure")
            raise Failure(f"{failure}; the page says: {' | '.join(self.text().splitlines())[:1500]}") from None

    def settle(self) -> None:
        self.wait("all inputs are answered", lambda: self.script("return document.body.getAttribute('aria-busy') !== 'true'"))

    def find(self, name: str) -> Any:
        return self.script(FIND, name)

    def can_tap(self, name: str) -> bool:
        element = self.find(name)
        return element is not None and bool(element.is_enabled())

    def tap(self, name: str) -> None:
        self.settle()
        self.wait(f"'{name}' can be tapped", lambda: self.can_tap(name) and self.script(
            "return !('command' in arguments[0].dataset) || Date.now() - changedAt > REACTION_MS", self.find(name)))
        self.find(name).click()

    def keys(self, text: str) -> None:
        self.driver.switch_to.active_element.send_keys(text)

    def scan(self, text: str) -> None:
        self.keys(text + Keys.ENTER)

    def type(self, field: str, text: str) -> None:
        self.tap(field)
        self.scan(text)

    def says(self, tone: str, text: str) -> None:
        self.wait(f"the message is {tone}: {text}", lambda: text in self.text(f"#message.{tone}"))

    def shows(self, field: str, text: str) -> None:
        self.wait(f"'{field}' shows {text}", lambda: (element := self.find(field)) and element.get_property("value") == text)

    def has(self, text: str, selector: str = "body") -> None:
        self.wait(f"the page has '{text}'", lambda: text in self.text(selector))

    def log_in(self, name: str, password: str = "") -> None:
        self.wait("the login form is shown", lambda: self.script("return document.activeElement.id === 'name'"))
        self.scan(name)
        if password:
            self.scan(password)
        self.has(name, "#user")

    def picture(self, name: str, is_printed: bool = False) -> None:
        if folder := os.environ.get("COHORT_PICTURES"):
            self.driver.save_screenshot(f"{folder}/terminal-{name}-{self.size[0]}.png")
            if is_printed:
                Path(folder, f"terminal-{name}.pdf").write_bytes(base64.b64decode(self.driver.execute_cdp_cmd("Page.printToPDF", {})["data"]))

    def layout_faults(self) -> list[str]:
        """Lists the controls that are too small for a glove or have no label, and reports a page that scrolls sideways."""
        return list(self.script("""
            const faults = document.documentElement.scrollWidth > innerWidth ? ['the page is too wide'] : [];
            for (const e of document.querySelectorAll('button, a, select, textarea, input:not([type=hidden])')) {
              const box = (e.closest('label.check, label.button') ?? e).getBoundingClientRect();
              if (e.checkVisibility() && (box.height < 48 || box.width < 44)) faults.push('too small: ' + e.outerHTML);
              if (!(e.getAttribute('aria-label') || e.textContent || e.labels?.length)) faults.push('no label: ' + e.outerHTML);
            }
            return faults"""))

    def script_errors(self) -> list[str]:
        """Returns the script's exceptions and the violations of the content security policy since the last call."""
        return [entry["message"] for entry in self.driver.get_log("browser") if entry["source"] != "network"]
