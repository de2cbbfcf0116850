/** {@code bin/chaos}: a schedule of faults, determined by a seed, while the shop is busy, and the audit at the end. */
package io.effectivelyonce.endtoend.chaos;
