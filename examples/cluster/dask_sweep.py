"""Runs the shards of a `dynamo sweep` on a Dask cluster and merges their results.

DASK_SCHEDULER_ADDRESS names the scheduler; without it, a cluster is started on this machine.
`dynamo` must be on PATH here and on every worker. No shared file system is needed.
"""

# Every machine needs `pip install -r examples/cluster/requirements.txt`. For several machines, use
# the scheduler's address on a trusted network:
#
#   dask scheduler --host 127.0.0.1
#   dask worker tcp://127.0.0.1:8786 --nthreads 1
#   DASK_SCHEDULER_ADDRESS=tcp://127.0.0.1:8786 python examples/cluster/dask_sweep.py \
#     16 all.jsonl crates/dynamo-lab/questions/freshness.txt --vary r=1..3 --seeds 0..1000

import argparse
import subprocess
import sys
import tempfile
from pathlib import Path

import dask
from distributed import Client

# The exit code for results that include truncated runs. `dynamo merge` reports them again.
TRUNCATED = 3


def run_shard(script: bytes, options: list[str], shard: str) -> bytes:
    """Runs on a worker. A shard is deterministic, so Dask can repeat it if a worker dies."""
    command = ["dynamo", "sweep", "-", *options, "--shard", shard, "--output", "-"]
    done = subprocess.run(command, input=script, capture_output=True)
    if done.returncode not in (0, TRUNCATED):
        reason = done.stderr.decode(errors="replace").strip()
        raise RuntimeError(f"shard {shard} failed with exit code {done.returncode}: {reason}")
    return done.stdout


def connect() -> Client:
    if address := dask.config.get("scheduler-address", None):
        return Client(address)
    # `dynamo` uses all cores, so one thread per machine is enough.
    return Client(n_workers=1, threads_per_worker=1, host="127.0.0.1", dashboard_address="127.0.0.1:0")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("shards", type=int, help="number of shards, several per worker")
    parser.add_argument("output", help="file for the merged results")
    parser.add_argument("script", type=Path, help="the script to measure")
    parser.add_argument("options", nargs=argparse.REMAINDER, help="--vary and --seeds of `dynamo sweep`")
    args = parser.parse_args()
    if args.shards < 1:
        parser.error("shards must be at least 1")
    if any(option.split("=")[0] in ("--shard", "--output", "--csv") for option in args.options):
        parser.error("omit --shard, --output and --csv; for CSV, run `dynamo merge OUTPUT --csv FILE`")

    script = args.script.read_bytes()
    shards = [f"{index}/{args.shards}" for index in range(1, args.shards + 1)]
    with connect() as client:
        results = client.gather([client.submit(run_shard, script, args.options, it) for it in shards])
    with tempfile.TemporaryDirectory() as folder:
        parts = Path(folder, "shards.jsonl")
        parts.write_bytes(b"".join(results))
        return subprocess.run(["dynamo", "merge", parts, "--output", args.output]).returncode


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, RuntimeError) as error:
        sys.exit(str(error))
