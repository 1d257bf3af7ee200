package dev.holdfast.spec.yaml;

/**
 * One thing wrong with a file, printed as {@code guest.yaml:12: probe.interval 'abc' must be …}.
 *
 * @param file  name as the person gave it
 * @param line  counted from 1; 0 if the problem is the file as a whole
 * @param field path of the field, for example {@code probe.interval} or {@code command[2]}; empty for the whole file
 * @param value what stands there; {@code null} if nothing does
 * @param rule  what is allowed and what to do
 */
public record Problem(String file, int line, String field, String value, String rule) {

    /** Without the file: {@code line 12: probe.interval 'abc' must be …}. */
    public String atLine() {
        return (line > 0 ? "line " + line + ": " : "") + (field.isEmpty() ? "it" : "") + sentence().substring(field.isEmpty() ? 0 : 1);
    }

    @Override
    public String toString() {
        return file + (line > 0 ? ":" + line : "") + ":" + sentence();
    }

    private String sentence() {
        return (field.isEmpty() ? "" : " " + field) + (value == null ? "" : " '" + value + "'") + " " + rule;
    }
}
