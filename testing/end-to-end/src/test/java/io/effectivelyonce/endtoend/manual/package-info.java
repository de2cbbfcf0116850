/** Runs the commands and configurations of the quickstart, the guides and the recipes on real servers. */
package io.effectivelyonce.endtoend.manual;
