package dev.hookline.maintenance.erasure;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Searches payloads for a field in which a login means somebody or something else:
 *
 * <ul>
 *   <li>Another person's name, such as John Smith for the login {@code smith}.
 *   <li>Another account's address, such as {@code smith@partner.example}.
 *   <li>A whole value, such as a language or a status, in a payload that is not about the person.
 * </ul>
 */
final class OtherMeaningSearch {

  private final String login;
  private final boolean isDerivedFromName;
  private final Set<String> person;
  private final Scrubber everywhere;
  private final Scrubber personAsWords;
  private boolean isFound;

  /**
   * Creates a search for one login.
   *
   * @param isDerivedFromName whether the login comes from the person's name. If so, a value that
   *     equals the login is taken to mean the person
   * @param person the person's logins, names and addresses, normalized
   */
  OtherMeaningSearch(String login, boolean isDerivedFromName, Set<String> person) {
    this.login = login;
    this.isDerivedFromName = isDerivedFromName;
    this.person = person;
    this.everywhere = Scrubber.forPreview(List.of(new Term(login, false, "")));
    this.personAsWords =
        Scrubber.forPreview(person.stream().map(text -> new Term(text, true, "")).toList());
  }

  boolean isFound() {
    return isFound;
  }

  void search(String payload) {
    if (isFound) {
      return;
    }
    PersonFields.findAll(
        JsonStrings.parse(payload), "", fields -> isFound |= isInOtherAddress(fields));
    JsonStrings.replace(
        payload,
        () -> FieldRole.TEXT,
        (text, role) -> {
          isFound |= isInOtherName(text, role) || isUnrelatedValue(text, role, payload);
          return text;
        });
  }

  /**
   * Returns whether the login occurs in the address of another account. An address that comes
   * without any login is ignored, because it is often the person's own.
   */
  private boolean isInOtherAddress(PersonFields fields) {
    return !fields.logins().isEmpty()
        && !fields.belongTo(person)
        && fields.addresses().stream().anyMatch(this::wouldChangeWrongly);
  }

  private boolean isInOtherName(String text, Supplier<FieldRole> role) {
    return text.contains(" ") && role.get() == FieldRole.PERSON && wouldChangeWrongly(text);
  }

  private boolean isUnrelatedValue(String text, Supplier<FieldRole> role, String payload) {
    return !isDerivedFromName
        && text.equalsIgnoreCase(login)
        && role.get() == FieldRole.TEXT
        && !changes(personAsWords, payload);
  }

  /**
   * Returns whether erasing the login everywhere would change a text that does not refer to the
   * person.
   */
  private boolean wouldChangeWrongly(String text) {
    return changes(everywhere, text) && !changes(personAsWords, text);
  }

  private static boolean changes(Scrubber scrubber, String text) {
    return !scrubber.scrub(text, FieldRole.TEXT).equals(text);
  }
}
