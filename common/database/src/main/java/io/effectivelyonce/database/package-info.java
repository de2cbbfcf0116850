/** Opens connections, parses table names and classifies errors, in the same way for every supported database. */
package io.effectivelyonce.database;
