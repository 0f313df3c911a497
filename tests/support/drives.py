"""The exact size of a drive, to check the catalogue against."""

from fractions import Fraction


def drive_bytes(label_tb):
    """Return the bytes of a drive sold as ``label_tb`` terabytes, by IDEMA LBA1-03."""
    gigabytes = Fraction(str(label_tb)) * 1000
    return int(97_696_368 + 1_953_504 * (gigabytes - 50)) * 512
