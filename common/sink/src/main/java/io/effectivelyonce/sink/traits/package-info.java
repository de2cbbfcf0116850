/** What the options of a sink mean. Each sink declares that here, so that the CLI doesn't interpret them again. */
package io.effectivelyonce.sink.traits;
