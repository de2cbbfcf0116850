/**
 * Sinks that break the guarantees, each because of one defect. They are packaged as a plugin that a real worker loads,
 * and the audit must find the violations of every one. They exist only for tests; the shipped plugins have no option to
 * behave like them.
 */
package io.effectivelyonce.endtoend.control;
