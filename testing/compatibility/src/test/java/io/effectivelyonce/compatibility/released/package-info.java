/**
 * Tests that later versions stay compatible with the releases, whose commits the changelog names: their options, sample
 * configurations, names of metrics and alerts, the layout of the archives, the events, rows, documents, requests and
 * mails that they create, the data that they stored, and the command's flags, exit codes and JSON. Additions don't fail
 * these tests; removals and changed meanings do.
 *
 * <p>The files in {@code src/test/resources/released} come from the first release, those in a folder with the name of a
 * version are what that release added, and those in {@code types} name their release. The first two releases both
 * showed the version 0.1.0-SNAPSHOT, so they are called {@code 0.1.0-first} and {@code 0.1.0} here. The options are
 * from {@code doc/options.json} in the archives, the rows from Debezium's connectors with a real MariaDB and a real
 * PostgreSQL, and everything else from runs of the released plugins and command on real servers. These files must never
 * change; only {@code types/corrected.tsv} grows, by values that a release wrote wrongly or rejected. If a version
 * stores data in another format, it needs a migration, which a test applies to these files.
 *
 * <p>With {@code -Darchives.of=CHECKOUT} the tests use the archives of another built checkout. That shows whether a
 * test holds for the release itself.
 */
package io.effectivelyonce.compatibility.released;
