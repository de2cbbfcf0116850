/** Code shared by all plugins: sinks, sources and transforms. */
package io.effectivelyonce.core;
