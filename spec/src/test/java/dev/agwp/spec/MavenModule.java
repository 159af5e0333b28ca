package dev.agwp.spec;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * A module of the build, as its pom declares it.
 *
 * @param needs the artifact IDs of the modules that it depends on directly, in any scope
 */
record MavenModule(String directory, String artifactId, List<String> needs) {
  /** Returns the modules of a build in which the given profiles are active. The profile {@code tests} has the test dependencies. */
  static List<MavenModule> reactor(Set<String> profiles) {
    String active = "(/project | /project/profiles/profile[contains(' " + String.join(" ", profiles) + " ', concat(' ', id, ' '))])";
    return select("", active + "/modules/module").stream()
        .map(directory -> new MavenModule(directory, select(directory, "/project/artifactId").get(0),
            select(directory, active + "/dependencies/dependency[groupId = 'dev.agwp']/artifactId")))
        .toList();
  }

  /** Returns the selected modules and all that they need, as {@code --also-make} does. */
  static Set<MavenModule> withDependencies(Collection<MavenModule> selected, List<MavenModule> reactor) {
    List<MavenModule> all = new ArrayList<>(selected);
    for (int i = 0; i < all.size(); i++) {
      List<String> needs = all.get(i).needs();
      reactor.stream().filter(module -> needs.contains(module.artifactId()) && !all.contains(module)).forEach(all::add);
    }
    return new LinkedHashSet<>(all);
  }

  /** Whether an entry of {@code --projects} names this module. */
  boolean matches(String selector) {
    return selector.equals(directory) || selector.equals(":" + artifactId);
  }

  private static List<String> select(String directory, String path) {
    try {
      var pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(Repository.ROOT.resolve(directory).resolve("pom.xml").toFile());
      NodeList nodes = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
      return IntStream.range(0, nodes.getLength()).mapToObj(i -> nodes.item(i).getTextContent()).toList();
    } catch (IOException | ParserConfigurationException | SAXException | XPathExpressionException unreadable) {
      throw new IllegalStateException("Cannot read the pom in '" + directory + "'", unreadable);
    }
  }
}
