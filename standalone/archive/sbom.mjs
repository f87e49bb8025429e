// sbom.mjs BOM ECHARTS DIRECTORY: writes sbom.cdx.json and THIRD-PARTY.txt into the archive's directory.
// BOM is the CycloneDX file of all Maven modules, ECHARTS the npm package in the jar of the panels-and-alerts module.
// The output lists only the components that the directory contains. It fails if a jar's checksum is not in BOM.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const [bomFile, echartsFile, directory] = process.argv.slice(2);
const bom = JSON.parse(readFileSync(bomFile));
const sha256 = (file) => createHash("sha256").update(readFileSync(file)).digest("hex");
const isOwn = (component) => component.group?.startsWith("dev.hookline");
const own = (name) => bom.components.find((one) => isOwn(one) && one.name === name);
const edgesOf = (ref) => bom.dependencies.find((one) => one.ref === ref).dependsOn;
const shipped = new Set();

function addLibraries() {
  for (const lib of readdirSync(join(directory, "lib"))) {
    for (const jar of readdirSync(join(directory, "lib", lib))) {
      const checksum = sha256(join(directory, "lib", lib, jar));
      const component = bom.components.find((one) =>
        one.hashes?.some((hash) => hash.content === checksum),
      );
      if (!component) {
        throw new Error(`lib/${lib}/${jar} is not in ${bomFile}`);
      }
      shipped.add(component["bom-ref"]);
    }
  }
}

// The job's jar contains its dependencies.
function addJob() {
  const job = own("flink-jobs");
  job.hashes = [{ alg: "SHA-256", content: sha256(join(directory, "job/flink-jobs.jar")) }];
  const contained = new Set([job["bom-ref"]]);
  for (const ref of contained) {
    edgesOf(ref).forEach((next) => contained.add(next));
    shipped.add(ref);
  }
}

function addNpm(name, version, license, dependent, details = {}) {
  const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
  const licenses = [{ license: { id: license } }];
  bom.components.push({
    type: "library",
    "bom-ref": purl,
    name,
    version,
    licenses,
    purl,
    ...details,
  });
  bom.dependencies.push({ ref: purl, dependsOn: [] });
  edgesOf(dependent).push(purl);
  shipped.add(purl);
  return purl;
}

// ECharts is a single file that bundles its dependencies.
function addECharts() {
  const licenses = { zrender: "BSD-3-Clause", tslib: "0BSD" };
  const echarts = JSON.parse(execFileSync("tar", ["-xzOf", echartsFile, "package/package.json"]));
  const hashes = [{ alg: "SHA-256", content: sha256(echartsFile) }];
  const ref = addNpm(
    echarts.name,
    echarts.version,
    echarts.license,
    own("panels-and-alerts")["bom-ref"],
    { hashes },
  );
  for (const [name, version] of Object.entries(echarts.dependencies)) {
    if (!licenses[name]) {
      throw new Error(`ECharts now contains ${name}: add its license to sbom.mjs`);
    }
    addNpm(name, version, licenses[name], ref);
  }
}

// The first start downloads the engine, with the version and the checksum that NpmPackage pins.
function addEngine() {
  const source = new URL(
    "../servers/src/main/java/dev/hookline/standalone/servers/npm/NpmPackage.java",
    import.meta.url,
  );
  const [, name, version, checksum] = readFileSync(source, "utf8").match(
    /"(@chdb\/.+)",\s+"(.+)",\s+"sha512-(.+)"/,
  );
  addNpm(name, version, "Apache-2.0", bom.metadata.component["bom-ref"], {
    description:
      "The ClickHouse engine (chDB). It is not in the archive: the first start downloads it.",
    hashes: [{ alg: "SHA-512", content: Buffer.from(checksum, "base64").toString("hex") }],
  });
}

function licenseLine({ group, name, version, licenses = [] }) {
  const names = licenses.map((one) => one.expression ?? one.license.id ?? one.license.name);
  return `${group ? `${group}:` : ""}${name} ${version}: ${names.join("; ") || "its pom names no license"}\n`;
}

addLibraries();
addJob();
addECharts();
addEngine();
["kafka-jars", "flink-jars"].forEach((name) => shipped.add(own(name)["bom-ref"]));

const root = bom.metadata.component["bom-ref"];
bom.metadata.component.type = "application";
bom.components = bom.components.filter((one) => shipped.has(one["bom-ref"]));
bom.dependencies = bom.dependencies
  .filter(({ ref }) => ref === root || shipped.has(ref))
  .map(({ ref, dependsOn }) => ({ ref, dependsOn: dependsOn.filter((next) => shipped.has(next)) }));

writeFileSync(join(directory, "sbom.cdx.json"), `${JSON.stringify(bom, null, 2)}\n`);
const others = bom.components.filter((one) => !isOwn(one));
writeFileSync(join(directory, "THIRD-PARTY.txt"), others.map(licenseLine).sort().join(""));
