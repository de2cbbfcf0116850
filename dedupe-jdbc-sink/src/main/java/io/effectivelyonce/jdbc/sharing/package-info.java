/**
 * Describes how far the events of a batch must be kept apart to get the same result as one by one. Each dialect finds
 * out which restriction its statements need.
 */
package io.effectivelyonce.jdbc.sharing;
