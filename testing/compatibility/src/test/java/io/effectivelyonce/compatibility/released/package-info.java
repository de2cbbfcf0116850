/**
 * Tests that later versions stay compatible with the releases, commits 3afc7f6, 20a29de4, cc7c8925, 5646f170, 786fdcd7,
 * 8f8ffecf, b561a45f, 769836ce, d038ef7a, d5c29f32, ac7394e7, a1fbd8ca, db3b186a and b59526db: their options, sample
 * configurations, names of metrics and alerts, the layout of the archives, the events, rows, documents, requests and
 * mails that they create, the data that they stored, and the command's flags, exit codes and JSON. Additions don't fail
 * these tests; removals and changed meanings do.
 *
 * <p>The files in {@code src/test/resources/released} come from the first release, those in a folder with the name of a
 * commit are what that release added, and those in {@code types} name their release. The options are from
 * {@code doc/options.json} in the archives, the rows from Debezium's connectors with a real MariaDB and a real
 * PostgreSQL, and everything else from runs of the released plugins and command on real servers. These files must never
 * change; only {@code types/corrected.tsv} grows, by values that a release wrote wrongly or rejected. If a version
 * stores data in another format, it needs a migration, which a test applies to these files.
 *
 * <p>With {@code -Darchives.of=CHECKOUT} the tests use the archives of another built checkout. That shows whether a
 * test holds for the release itself.
 */
package io.effectivelyonce.compatibility.released;
