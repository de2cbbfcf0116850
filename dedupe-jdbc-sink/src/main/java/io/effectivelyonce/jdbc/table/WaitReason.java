package io.effectivelyonce.jdbc.table;

/**
 * The reason why a change has to wait until another row has changed.
 *
 * @param uniqueValue whether the change waits for another row to give up a unique value
 */
public record WaitReason(String text, boolean uniqueValue) {}
