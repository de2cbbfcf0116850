/** Names the ways in which the events of a batch are kept apart. Each dialect finds out which way its statements need. */
package io.effectivelyonce.jdbc.sharing;
