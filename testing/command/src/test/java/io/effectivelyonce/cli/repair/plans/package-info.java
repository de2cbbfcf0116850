/** A seeded simulation that compares the plans of repairs with their outcomes, on real servers. */
package io.effectivelyonce.cli.repair.plans;
