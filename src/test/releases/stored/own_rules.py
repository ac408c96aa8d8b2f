"""Creates the rules that a release stores: a policy, or an edited whole copy, which decide alike."""

import re
import shutil
from pathlib import Path

from .cluster import INPUT
from .program import Failure, Program

EDITED_RULE = "A location constraint's score counts on its node"
REMOVED_RULE = "With symmetric-cluster off, a resource runs only on nodes that a constraint allows"
FORMER_NAME_OF_REMOVED_RULE = "In an opt-in cluster, a resource runs only where something says so"


def create_policy(program: Program, folder: Path) -> None:
    _add_rules(program, folder)
    file, rule = _find_rule(program.checkout / "rules", EDITED_RULE)
    imports = "".join(re.findall(r"(?m)^import .*\n", file.read_text()))
    (folder / "3-score/location.drl").write_text(f"// Ignores one constraint.\n\n{imports}\n{_edit(rule)}")
    removed = FORMER_NAME_OF_REMOVED_RULE if program.accepts_former_names else REMOVED_RULE
    (folder / "policy.yaml").write_text(f"disable:\n  - {removed}\nreplace:\n  - {EDITED_RULE}\n")


def create_copy(program: Program, folder: Path) -> None:
    shutil.copytree(program.checkout / "rules", folder)
    _add_rules(program, folder)
    file, rule = _find_rule(folder, EDITED_RULE)
    file.write_text(file.read_text().replace(rule, _edit(rule)))
    file, rule = _find_rule(folder, REMOVED_RULE if program.is_at_least("0.2.0") else FORMER_NAME_OF_REMOVED_RULE)
    file.write_text(file.read_text().replace(rule, ""))


def _add_rules(program: Program, folder: Path) -> None:
    names = "former-names" if program.accepts_former_names else "current-names"
    shutil.copytree(INPUT / names, folder, dirs_exist_ok=True)


def _edit(rule: str) -> str:
    return rule.replace("$id : id)", '$id : id, id != "ignored")', 1)


def _find_rule(rules: Path, name: str) -> tuple[Path, str]:
    """Returns the file and the text of a rule."""
    for file in sorted(rules.rglob("*.drl")):
        found = re.search(rf'(?ms)^rule "{re.escape(name)}".*?^end\n', file.read_text())
        if found:
            return file, found.group()
    raise Failure(f"{rules} has no rule `{name}`\nhint: add the name that it has in this release to {__file__}")
