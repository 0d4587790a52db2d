# Completes Maven's SBOM: the checksum of lib/tidemark.jar ($program), and the libraries that are inside other jars,
# under the names that vulnerability databases use. $jraft is the version of the repackaged JRaft.

def embeds(library): .components = [{type: "library", licenses} + library];

.metadata.component.hashes = [{alg: "SHA-256", content: $program}]
| (.components[] | select(.group == "org.webjars.npm")) |= embeds({name, version, purl: "pkg:npm/\(.name)@\(.version)"})
| (.components[] | select(.name == "tidemark-jraft")) |= embeds({
    group: "com.alipay.sofa", name: "jraft-core", version: $jraft, purl: "pkg:maven/com.alipay.sofa/jraft-core@\($jraft)"
  })
