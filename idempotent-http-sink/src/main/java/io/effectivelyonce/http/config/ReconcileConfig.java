package io.effectivelyonce.http.config;

import io.effectivelyonce.http.template.UrlTemplate;
import io.effectivelyonce.httpcommon.StatusCodes;
import io.effectivelyonce.sink.selector.RecordTemplate;

/**
 * The settings for asking the endpoint whether it has processed a request.
 *
 * @param done the statuses that indicate a processed request
 * @param text the text that the response contains only for a processed request; empty if only the status counts
 */
public record ReconcileConfig(UrlTemplate url, StatusCodes done, RecordTemplate text) {}
