"""The lint step for dense statements."""

import pytest

from installer import plain_code


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ("for pool in pools if is_ceph else (): pass", plain_code.CONDITIONAL_LOOP),
        ("names = [pool.name for pool in (pools if is_ceph else ())]", plain_code.CONDITIONAL_LOOP),
        ("cores, memory = (load[name] for name in names)", plain_code.UNPACKED_GENERATOR),
        ("cores, memory = [load[name] for name in names]", plain_code.UNPACKED_GENERATOR),
        ("level = 2 if is_full else 1 if is_tight else 0", plain_code.NESTED_CONDITION),
        ("level = max(1 if is_tight else 0, floor) if is_sized else 0", plain_code.NESTED_CONDITION),
        ("rows = [row] * bool(cost)", plain_code.TIMES_CONDITION),
        ("text = ' …' * (count > 3)", plain_code.TIMES_CONDITION),
        ("rows = [row] * (first and second)", plain_code.TIMES_CONDITION),
        ("days = self.is_open * weeks", plain_code.TIMES_CONDITION),
        ("for one in pools: pass", plain_code.VAGUE_LOOP_NAME),
        ("sizes = {key: own for key, own in pools}", plain_code.VAGUE_LOOP_NAME),
    ],
)
def test_a_dense_statement_is_found(source, message):
    assert plain_code.find_problems(f"pass\n{source}") == [plain_code.Problem(2, message)]


@pytest.mark.parametrize(
    "source",
    [
        "level = 1 if is_tight else 0",
        "names = [pool.name if pool else '' for pool in pools]",
        "cores, memory = load",
        "sizes = (pool.size for pool in pools)",
        "loads = [0] * nodes",
        "total = count * (price or 0)",
    ],
)
def test_a_plain_statement_passes(source):
    assert plain_code.find_problems(source) == []


def test_the_check_names_the_line_and_fails(tmp_path, capsys):
    (tmp_path / "plain.py").write_text("nodes = 3\n", encoding="utf-8")
    assert plain_code.main([str(tmp_path)]) == 0
    dense = tmp_path / "dense.py"
    dense.write_text("nodes = 3\nrows = [nodes] * (nodes > 1)\n", encoding="utf-8")
    assert plain_code.main([str(tmp_path)]) == 1
    assert capsys.readouterr().out == f"{dense}:2: {plain_code.TIMES_CONDITION}\n"
