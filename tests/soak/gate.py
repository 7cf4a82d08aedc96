"""Decides which proofs are outstanding, and runs them in resumable steps."""
import dataclasses
import time
from collections.abc import Callable, Sequence

from record import Record, Result, Unusable


@dataclasses.dataclass
class Step:
    """The outcome of one step of a proof."""
    figures: str
    failures: Sequence[str] = ()
    amount: int = 1  #: Work done, in the proof's unit.
    next_seed: int = 0  #: First seed that the step did not use; zero if it uses none.


@dataclasses.dataclass
class Proof:
    """A proof of a given size."""
    name: str
    paths: Sequence[str]  #: Git pathspecs of the files whose changes outdate a result.
    run_step: Callable[[Result], Step]  #: Runs the step that follows the given progress.
    goal: int = 1
    unit: str = "runs"
    variant: str = ""

    def __str__(self) -> str:
        return f"{self.name} {self.variant}".strip()


def state(record: Record, proof: Proof) -> str:
    """Returns "passed", or the reason why the proof must run."""
    result = record.find(proof.name, proof.variant)
    if result.failures:
        return f"FAILED: {result.failures}"
    if result.digest != record.digest(proof.paths):
        return f"outdated since {result.commit}" if result.commit else "not run"
    return "passed" if result.passed >= proof.goal else f"incomplete: {result.passed} of {proof.goal} {proof.unit}"


def run(record: Record, proof: Proof) -> None:
    """Runs steps until the proof has passed or a step fails. The next call repeats a failed step with the same seeds."""
    result = record.find(proof.name, proof.variant)
    digest = record.digest(proof.paths)
    if result.digest != digest:
        result = Result(proof.name, proof.variant, record.commit(proof.paths), digest, unit=proof.unit, next_seed=result.next_seed)
    while result.failures or result.passed < proof.goal:
        print(f"{proof}: running; {result.passed} of {proof.goal} {proof.unit} have passed", flush=True)
        began = time.monotonic()
        try:
            step = proof.run_step(result)
        except Unusable as error:
            step = Step("could not run", [str(error)])
        result.seconds += round(time.monotonic() - began)
        result.last_step, result.failures = step.figures, "; ".join(step.failures)
        if not step.failures:
            result.passed += step.amount
            result.next_seed = step.next_seed
        record.store(result)
        print(f"{proof}: {step.figures}", flush=True)
        if step.failures:
            return


def report(record: Record, proofs: Sequence[Proof]) -> bool:
    """Prints the state of each proof, and returns whether all have passed on the current files."""
    states = [state(record, proof) for proof in proofs]
    for proof, text in zip(proofs, states):
        print(f"{str(proof):<26} {text}")
    print(f"{states.count('passed')} of {len(proofs)} proofs have passed on the current code")
    return states.count("passed") == len(proofs)
