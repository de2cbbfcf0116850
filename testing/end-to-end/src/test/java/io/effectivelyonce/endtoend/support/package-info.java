/** Holds what the tests of several subjects share: the pipeline, its workers, and the tools that follow a page. */
package io.effectivelyonce.endtoend.support;
