"""The advice after a server couldn't load a backup. unittest.test.ts runs this file."""

import unittest

from mesosc_rollout.restore import unloadable


def advice(**hosts: dict[int, str]) -> str | None:
    """For a restore of the archive from 12:30. Each host has archives by minute, with their verdicts."""
    candidates = {}
    for host, archives in hosts.items():
        catalog = ["to=/my backups", "", "archive=cut.tar", "damaged=true"]
        for minute, verdict in archives.items():
            time = f"2026-12-27T12:{minute}:00Z"
            catalog += ["", f"archive={minute}.tar", f"node={host}", f"time={time}", f"loadable={verdict}"]
        lines = ["unloadable CRC check failed", "rejected a 2026-12-27T12:30:00Z"]
        candidates[host] = unloadable.parse(host, [*lines, *(f"catalog {line}" for line in catalog)]).candidates
    return unloadable.advice(candidates, "2026-12-27T12:30:00Z")


class NextBestArchive(unittest.TestCase):
    def test_is_the_closest_that_is_not_suspect(self) -> None:
        found = advice(a={10: "yes", 29: "unknown", 30: "unknown"}, b={20: "yes", 35: "unknown"})
        self.assertRegex(
            str(found), r"later than this one.* isn't verified yet: mesosc restore 'b:/my backups/35.tar'$"
        )

    def test_is_a_suspect_one_only_as_a_last_resort(self) -> None:
        self.assertIn("/10.tar", str(advice(a={10: "yes", 29: "unknown", 30: "unknown"})))
        self.assertIn("/29.tar", str(advice(a={29: "unknown", 30: "unknown"})))

    def test_is_not_named_if_archives_disagree(self) -> None:
        self.assertRegex(
            str(advice(a={30: "unknown"}, b={29: "yes"}, c={29: "disagrees"})), "disagree.*mesosc restore$"
        )

    def test_may_not_exist(self) -> None:
        self.assertIn("no other archive", str(advice(a={30: "unknown"}, b={})))
        self.assertEqual(advice(), "")
