"""The recipes in examples/cluster give the result of an unsharded sweep.

Run by `cargo xtask test dask`, which puts `dynamo` and `dask` on PATH.
"""

import contextlib
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import kubernetes_validate
import yaml
from distributed import Client

EXAMPLES = Path(__file__).resolve().parents[2] / "examples" / "cluster"
SCRIPT = "dynamo 1\nsetup nodes=5\nat 0s workload deletes=0.2 length=500ms\nuntil 1s\n"
OPTIONS = ["--vary", "r=1..2", "--seeds", "3..200"]
TRUNCATED = "dynamo 1\nsetup nodes=1 n=1\nat 3599s workload length=10s\n"
LOOPBACK = ["--host", "127.0.0.1", "--no-dashboard", "--dashboard-address", "127.0.0.1:0"]
PATIENCE = 300


def kill(process):
    """Kills a process that `start` has started, with its children."""
    if process.returncode is None:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()


class Recipes(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.script = self.folder / "script.txt"
        self.script.write_text(SCRIPT)
        self.env = {name: value for name, value in os.environ.items() if not name.startswith("DASK_")}
        self.started = []

    def call(self, *command, code=0, **env):
        done = subprocess.run(
            command, cwd=self.folder, env=self.env | env, capture_output=True, text=True, timeout=PATIENCE
        )
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def start(self, *command, **env):
        process = subprocess.Popen(command, cwd=self.folder, env=self.env | env, start_new_session=True)
        self.addCleanup(kill, process)
        self.started.append(process)
        return process

    def wait_until(self, condition, what):
        deadline = time.monotonic() + PATIENCE
        while not condition():
            for process in self.started:
                self.assertIsNone(process.poll(), f"{process.args} ended before {what}")
            self.assertLess(time.monotonic(), deadline, f"timed out before {what}")
            time.sleep(0.1)

    def example(self, *options):
        return [sys.executable, EXAMPLES / "dask_sweep.py", "8", "all.jsonl", "script.txt", *options]

    def assert_unsharded(self, options):
        whole = self.call("dynamo", "sweep", "script.txt", *options, "--output", "-").stdout
        self.assertIn('"measures":{"get":[[', whole)
        self.assertTrue((self.folder / "all.jsonl").read_text() == whole, "the results differ")

    def start_worker(self, address, name, before):
        """A worker whose `dynamo` first runs the shell commands in `before`."""
        wrapper = self.folder / name / "dynamo"
        wrapper.parent.mkdir()
        wrapper.write_text(f'#!/bin/sh\n{before}\nexec {shlex.quote(shutil.which("dynamo"))} "$@"\n')
        wrapper.chmod(0o755)
        path = f"{wrapper.parent}{os.pathsep}{self.env['PATH']}"
        return self.start("dask", "worker", address, "--nthreads", "1", "--name", name, *LOOPBACK, PATH=path)

    def test_dask_survives_the_loss_of_a_worker(self):
        info = self.folder / "scheduler.json"
        self.start("dask", "scheduler", "--port", "0", "--scheduler-file", info, *LOOPBACK)
        self.wait_until(lambda: info.exists() and info.read_text().endswith("}"), "the scheduler started")
        address = json.loads(info.read_text())["address"]

        # On a machine of any speed, the victim dies with one shard finished and another in progress.
        victim = self.start_worker(address, "victim", "[ -e first ] && touch second && sleep 600; touch first")
        self.start_worker(address, "survivor", "until [ -e killed ]; do sleep 0.1; done; echo >> survived")
        with Client(address) as client:
            names = lambda: sorted(it["name"] for it in client.scheduler_info()["workers"].values())
            self.wait_until(lambda: names() == ["survivor", "victim"], "both workers joined")
            sweep = self.start(*self.example(*OPTIONS), DASK_SCHEDULER_ADDRESS=address)
            self.wait_until((self.folder / "second").exists, "the victim began its second shard")
            kill(victim)
            (self.folder / "killed").touch()
            self.assertEqual(sweep.wait(PATIENCE), 0)
            self.assertEqual(names(), ["survivor"])
        self.assertEqual((self.folder / "survived").read_text().count("\n"), 8, "both shards were repeated")
        self.assert_unsharded(OPTIONS)

    def test_dask_without_a_scheduler_uses_this_machine(self):
        self.call(*self.example(*OPTIONS))
        self.assert_unsharded(OPTIONS)

    def test_dask_reports_invalid_options_and_truncated_runs(self):
        error = self.call(*self.example("--vary", "latancy=1ms"), code=1).stderr
        self.assertIn("did you mean `latency`?", error)
        self.script.write_text(TRUNCATED)
        self.assertIn("8 incomplete runs of 8", self.call(*self.example("--seeds", "0..8"), code=3).stderr)

    def test_kubernetes_pods_add_up_to_the_whole(self):
        config, job = yaml.safe_load_all((EXAMPLES / "kubernetes.yaml").read_text())
        for resource in config, job:
            kubernetes_validate.validate(resource, "1.31", strict=True)
        (container,) = job["spec"]["template"]["spec"]["containers"]
        command = container["command"]
        self.assertEqual(command[:2], ["sh", "-c"])
        self.assertEqual(container["workingDir"], container["volumeMounts"][0]["mountPath"])
        self.script.write_text(config["data"]["script.txt"])

        indexes = range(job["spec"]["completions"])
        logs = [self.call(*command, JOB_COMPLETION_INDEX=str(index)).stdout for index in indexes]
        (self.folder / "shards.jsonl").write_text("".join(reversed(logs)))
        self.call("dynamo", "merge", "shards.jsonl", "--output", "all.jsonl")
        self.assert_unsharded(re.search("script.txt (.*) --shard", command[2])[1].split())

        self.script.write_text("not a script")
        self.call(*command, code=2, JOB_COMPLETION_INDEX="0")
        self.script.write_text("dynamo 1\nsetup nodes=3\nat 3599s workload length=10s\n")
        short = [*command[:2], command[2].replace("0..4000", "0..1")]
        self.assertIn("incomplete", self.call(*short, JOB_COMPLETION_INDEX="7").stderr)


if __name__ == "__main__":
    unittest.main()
