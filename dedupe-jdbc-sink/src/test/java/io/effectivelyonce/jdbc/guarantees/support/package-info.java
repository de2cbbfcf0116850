/** Holds what the parts of the suite share: the server under test, and the tables with which a test begins. */
package io.effectivelyonce.jdbc.guarantees.support;
