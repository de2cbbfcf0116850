/**
 * Tests that later versions stay compatible with the releases, commits 3afc7f6 and 20a29de4: their options, sample configurations, names of
 * metrics and alerts, the layout of the archives, the events, rows, documents and requests that they create, and the data that they stored.
 *
 * <p>The files in {@code src/test/resources/released} come from the first release, those in its folder {@code 20a29de4} are what the second
 * one added, and those in {@code types} name their release. The options are from {@code doc/options.json} in the archives, the rows from
 * Debezium's connectors with a real MariaDB and a real PostgreSQL, and everything else from runs of the released plugins on real servers.
 * These files must never change; only {@code types/corrected.tsv} grows, by values that a release wrote wrongly or rejected. If a version
 * stores data in another format, it needs a migration, which a test applies to these files.
 */
package io.effectivelyonce.compatibility.released;
