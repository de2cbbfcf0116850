/** What every plugin needs, whether it is a sink, a source or a transform. */
package io.effectivelyonce.core;
