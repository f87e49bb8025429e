package dev.hookline.maintenance.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PersonFieldsTest {
  @Test
  void anAccountOfGiteaHasAFullNameButARepositoryIsNoPerson() throws IOException {
    String push =
        """
        {"pusher": {"login": "ines", "login_name": "imarques", "full_name": "Ines Marques"},
         "repository": {"full_name": "team/shop"}}""";
    List<PersonFields> found = new ArrayList<>();

    PersonFields.findAll(new ObjectMapper().readTree(push), "", found::add);

    assertThat(found).flatMap(PersonFields::logins).containsExactly("ines", "imarques");
    assertThat(found).flatMap(PersonFields::names).containsExactly(Term.normalize("Ines Marques"));
  }
}
