"""Judges the records of qemu/write-records by the guests' serial ports and disks, without asking Drover."""
import time

from lib.qemu_guest import Guest

RECORDS = "/srv/data/records"
FURTHER_RECORDS = 50


def wait_for_records(guest: Guest) -> None:
    """Returns while a guest is writing."""
    before = len(guest.acknowledged())
    end = time.monotonic() + guest.timeout
    while (count := len(guest.acknowledged()) - before) < FURTHER_RECORDS:
        assert time.monotonic() < end, f"{guest.name} has synced {count} records in {guest.timeout} s, expected {FURTHER_RECORDS}"
        time.sleep(0.1)


def check_records(guest: Guest, acknowledged: list[str]) -> None:
    """Requires that the disk of a guest has all these records."""
    stored = set(guest.run(f"cat {RECORDS}").split())
    lost = [record for record in acknowledged if record not in stored]
    assert not lost, f"{guest.name}: {RECORDS} lacks {len(lost)} of {len(acknowledged)} acknowledged records, the first is {lost[0]}"
    print(f"{guest.name} has all {len(acknowledged)} acknowledged records", flush=True)
