"""A node that answers from a recorded exchange, and exits at any other question."""

import json
import sys
from pathlib import Path


def contains(asked: object, recorded: object) -> bool:
    """A later release may add fields to a question, but must keep those that it had."""
    if isinstance(asked, dict) and isinstance(recorded, dict):
        return all(key in asked and contains(asked[key], value) for key, value in recorded.items())
    return asked == recorded


lines = [line[2:] for line in Path(sys.argv[1]).read_text(encoding="utf-8").splitlines()]
exchange = [
    (json.loads(question), answer) for question, answer in zip(lines[::2], lines[1::2], strict=True)
]
for line in sys.stdin:
    answers = [answer for question, answer in exchange if contains(json.loads(line), question)]
    if not answers:
        sys.exit(f"not in the exchange: {line}")
    print(answers[0], flush=True)
