/**
 * Describes how far the events of a batch must be isolated from each other to get the same result as writing them one
 * by one. Each dialect determines which restriction its statements need.
 */
package io.effectivelyonce.jdbc.sharing;
