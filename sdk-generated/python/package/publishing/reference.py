"""Writes the reference pages with pdoc: reference.py SITE_PACKAGES FOLDER, where the first has the package and what it needs."""

import pkgutil
import sys
from pathlib import Path

import pdoc.doc
import pdoc.render

installed, folder = sys.argv[1:]
sys.path.insert(0, installed)
exec("from agwp import *", {})  # pdoc sees a name only once it has been used.
public = ["agwp", *(f"agwp.{module.name}" for module in pkgutil.iter_modules([f"{installed}/agwp"]) if not module.name.startswith("_"))]
modules = {name: pdoc.doc.Module.from_name(name) for name in public}

# pdoc leaves out what a class inherits from a private module, and that is every operation of a client.
for module in modules.values():
    for kind in (each for each in module.members.values() if isinstance(each, pdoc.doc.Class)):
        for member in kind.members.values():
            if member.taken_from[0].startswith("agwp._"):
                member.taken_from = (kind.modulename, member.qualname)

pdoc.render.configure(docformat="google", show_source=False)
pages = {f"{name.replace('.', '/')}.html": pdoc.render.html_module(module, modules) for name, module in modules.items()}
pages.update({"index.html": pdoc.render.html_index(modules), "search.js": pdoc.render.search_index(modules)})
for name, page in pages.items():
    Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
    Path(folder, name).write_text(page, encoding="utf-8")
