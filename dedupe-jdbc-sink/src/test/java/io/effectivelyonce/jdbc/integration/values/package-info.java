/** Tests that each value is stored as it was sent, or that its record is rejected. */
package io.effectivelyonce.jdbc.integration.values;
