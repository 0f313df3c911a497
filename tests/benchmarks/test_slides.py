"""Benchmark of the slides against the offer's PDF and workbook."""

from tests.benchmarks.commands import measure_command, needs_peak_memory
from tests.support.days import DAY
from tests.support.examples import EXAMPLES


@needs_peak_memory
def test_slides_against_the_offer(tmp_path):
    example = next(path for path in EXAMPLES if path.stem == "vmware-replacement")
    arguments = ("quote", str(example), "--on", str(DAY))
    offer = measure_command("PDF and workbook", *arguments, out=tmp_path / "offer")
    slides = measure_command("Slides", *arguments, "--document", "slides", out=tmp_path / "slides")
    print(f"Ratios: time {slides.seconds / offer.seconds:.2f}, memory {slides.megabytes / offer.megabytes:.2f}")
