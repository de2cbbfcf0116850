package io.effectivelyonce.sink.traits;

/** The names of the options for a sink's claims table or delivery table. */
public record IdTable(String consumerOption, String retentionOption) {}
