package io.effectivelyonce.http.config;

import io.effectivelyonce.http.template.UrlTemplate;
import io.effectivelyonce.httpcommon.StatusCodes;
import io.effectivelyonce.sink.selector.RecordTemplate;

/**
 * How to ask the endpoint whether it has processed a request.
 *
 * @param done the statuses that mean that it has
 * @param text the text that the response contains only if it has; empty if only the status counts
 */
public record ReconcileConfig(UrlTemplate url, StatusCodes done, RecordTemplate text) {}
