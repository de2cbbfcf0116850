"""Lets links to files outside of docs/, such as the samples, lead to the repository."""

import posixpath
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page

LINK_UPWARDS = re.compile(r"\]\((\.\./[^)#]*)")


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, **_: object) -> str:
    checkout = Path(config.docs_dir).parent

    def to_repository(link: re.Match[str]) -> str:
        target = posixpath.normpath(posixpath.join("docs", posixpath.dirname(page.file.src_uri), link[1]))
        # A link to a missing file stays, so that MkDocs reports it.
        if target.startswith("docs/") or not (checkout / target).exists():
            return link[0]
        return f"]({config.repo_url}/blob/main/{target}"

    return LINK_UPWARDS.sub(to_repository, markdown)
