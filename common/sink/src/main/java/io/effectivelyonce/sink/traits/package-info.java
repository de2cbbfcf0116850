/**
 * Describes what a sink's options mean. Each sink declares this itself, so that the CLI doesn't have to reinterpret the
 * options.
 */
package io.effectivelyonce.sink.traits;
