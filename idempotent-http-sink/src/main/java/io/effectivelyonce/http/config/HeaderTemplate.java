package io.effectivelyonce.http.config;

import io.effectivelyonce.sink.selector.RecordTemplate;

/** A header whose value is rendered for each record. */
public record HeaderTemplate(String name, RecordTemplate value) {}
