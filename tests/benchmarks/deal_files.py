"""Project files for the benchmarks, and the best of their rounds."""

import json
import random


def vm_rows(count, seed, site=None):
    dice = random.Random(seed)
    rows = []
    for number in range(count):
        row = {"name": f"{site or 'vm'}-{number}", "count": 1, "site": site}
        row["vcpus"] = dice.choice([1, 2, 2, 4, 4, 8])
        row["memory"] = f"{dice.choice([2, 4, 8, 8, 16, 32])} GiB"
        row["disk"] = f"{dice.randint(20, 400)} GiB"
        rows.append(row)
    return rows


def write_deal(path, rows, **answers):
    workload = {"groups": rows, "growth_percent_per_year": 10}
    path.write_text(json.dumps({"format": "rackwright-project/1", "workload": workload, **answers}), encoding="utf-8")
    return path


def fastest(rounds):
    return {name: min(seconds[name] for seconds in rounds) for name in rounds[0]}
