"""The time to read and fill a buyer's price schedule, and to show a changed assignment. No timing is asserted."""

from statistics import median
from time import perf_counter, process_time

from tests.benchmarks.scale import scaled
from tests.support.tender.schedules import PROJECT, TOWN_POSITIONS, filled_content, offer_of, write_town_form
from tests.support.ui.person import wait_for_pending_steps
from tests.support.ui.screenshots import dispose_window
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.tender.reading.read import file_sheets
from wizard.tender.schedule.choices import assign_block
from wizard.tender.schedule.pricing import price_schedule
from wizard.tender.schedule.reader import read_schedule
from wizard.ui.shell.window import MainWindow
from wizard.ui.theme import Theme, ThemeMode

RUNS = scaled(9, 1)


def write_long_form(folder, count):
    further = ([f"5.{number}", f"Posten {number}", 2, "Stück"] for number in range(count - 2 - len(TOWN_POSITIONS)))
    return write_town_form(folder / f"{count}.xlsx", [*TOWN_POSITIONS, *further])


def test_ten_times_the_positions(tmp_path):
    offer = offer_of(PROJECT)
    medians = []
    for count in (30, scaled(300, 31)):
        path = write_long_form(tmp_path, count)
        sheets = file_sheets(path)  # Starting the reader takes the same time for any form, and would hide the growth.
        seconds = []
        for _ in range(RUNS):
            started = process_time()
            form = read_schedule(path, sheets, {})
            filled_content(price_schedule(form, offer, PROJECT.tender_schedule))
            seconds.append(process_time() - started)
        assert len(form.positions) == count
        medians.append(median(seconds))
    print(
        f"Read, price and fill: {medians[0]:.3f} s and {medians[1]:.3f} s of CPU, {medians[1] / medians[0]:.1f} times"
    )


def test_a_changed_assignment_until_it_is_drawn(qapp, tmp_path):
    window = MainWindow(build_services(), Theme(qapp, ThemeMode.LIGHT))
    window.show()
    session = window.session
    session.open(PROJECT, None)
    wait_for_pending_steps(window)
    window.tools.open_requirement_list(write_long_form(tmp_path, 30))
    tool = window.tools.current
    seconds = []
    for run in range(RUNS):
        wait_while(lambda: tool.busy or tool.waiting or tool.bundle is None, 120_000)
        schedule = tool.shown.schedule
        row = schedule.rows[run % 2]
        started = perf_counter()
        tool.schedule._editor.apply(assign_block, schedule.blocks[-1], row.position)
        tool.repaint()
        seconds.append(perf_counter() - started)
        assert tool.shown.schedule.rows[run % 2].blocks[-1].key == "freight"
    print(f"A changed assignment: {median(seconds) * 1000:.0f} ms, median")
    tool.reject()
    window.tools.shut_down()
    dispose_window(window)
