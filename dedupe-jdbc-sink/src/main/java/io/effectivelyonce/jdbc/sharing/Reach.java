package io.effectivelyonce.jdbc.sharing;

import io.effectivelyonce.database.IdentifierSyntax;
import java.util.List;

/**
 * What the catalog shows of the SQL that events run: their statements, and the triggers, defaults and functions that those lead to.
 *
 * @param found what the catalog itself shows to be shared
 */
public record Reach(IdentifierSyntax syntax, List<SqlText> texts, List<ReachedTable> tables, List<SharedState> found) {}
