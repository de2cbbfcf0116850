package io.effectivelyonce.delivery.config;

/** What a response of the endpoint means for the request. */
public enum ResponseMeaning {
    /** The request was accepted, now or earlier. */
    SUCCESS,
    /** The request wasn't processed; the same request may be accepted later. */
    RETRY,
    /** The endpoint will never accept this request: the record is invalid. */
    REJECT,
    /** No request would be accepted, because of the credentials, the address or the endpoint. All records wait. */
    WAIT,
    /** The request wasn't processed, and only the records with its key have to wait. */
    DELAY,
    /** It is unknown whether the request was processed. */
    UNKNOWN
}
