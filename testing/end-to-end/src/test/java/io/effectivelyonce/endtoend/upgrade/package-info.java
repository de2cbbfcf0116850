/** Tests the upgrade from earlier releases, and the way back. */
package io.effectivelyonce.endtoend.upgrade;
