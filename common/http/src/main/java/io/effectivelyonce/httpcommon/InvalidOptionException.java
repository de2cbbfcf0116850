package io.effectivelyonce.httpcommon;

/** An option that can't be used, such as the file of a key. The message contains neither file contents nor passwords. */
public final class InvalidOptionException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String option;

    /**
     * @param option the name of the option
     * @param problem what is wrong with the option, without its name
     */
    public InvalidOptionException(String option, String problem) {
        super(problem);
        this.option = option;
    }

    /** The name of the option. */
    public String option() {
        return option;
    }
}
