/** The three classes that a sink extends: its options, its connector and its task. */
package io.effectivelyonce.sink.task;
