/** `quorum-lab lab`. */
import { LAB_KUBERNETES, LAB_TEMPLATES } from "../../../contract/labs/state.ts";
import type { CommandDefinition, CommandGroup, Operands, OptionDefinition } from "../definition.ts";
import { json, labs, one } from "./common.ts";

const etcd: OptionDefinition = {
  value: "[HOST,...=]DIR",
  multiple: true,
  complete: "directories",
  help: "run your own etcd, etcdctl and etcdutl from DIR, on all hosts or on these; can be repeated",
};

const labAndNewName: Operands = { min: 2, max: 2, expected: "the name of a lab and a new name", complete: ["labs"] };

const list: CommandDefinition = {
  name: "lab list",
  summary: "List the labs in your library",
  options: { json, labs },
  examples: ["lab list"],
};

export const lab: CommandGroup = {
  name: "lab",
  summary: "Create, clone, save, export and delete the labs in your library",
  description: "To start a lab of the library, run quorum-lab --lab NAME.",
  default: list,
  commands: [
    list,
    {
      name: "lab create",
      synopsis: "NAME",
      summary: "Create a lab",
      description: "The options change the template. To start the lab, run quorum-lab --lab NAME.",
      operands: one("a name"),
      options: {
        template: {
          value: "NAME",
          choices: LAB_TEMPLATES.map(({ id }) => id),
          help: `the lab to begin with (default ${LAB_TEMPLATES[0]!.id})`,
        },
        members: { value: "N", help: "the number of voting members, 0 to 9" },
        learners: { value: "N", help: "the number of learners, 0 to 2" },
        workers: { value: "N", help: "the number of kubeadm workers, 0 to 8; the first also runs a load balancer" },
        spare: {
          value: "N",
          help: "the number of hosts without a member, 0 to 9. They have the lab's CAs and keys, except in empty-hosts",
        },
        zone: {
          value: "NAME=HOST,...",
          multiple: true,
          help: "put these hosts in a zone; can be repeated, and replaces the template's zones",
        },
        tls: { help: "use TLS for clients and peers" },
        auth: { help: "enable etcd's authentication" },
        kubernetes: { help: "also run a Kubernetes API server" },
        "kubernetes-version": {
          value: "VERSION",
          choices: LAB_KUBERNETES,
          help: `the Kubernetes release on the hosts (default ${LAB_KUBERNETES[0]})`,
        },
        flavour: { value: "NAME", choices: ["systemd", "kubeadm"], help: "how the hosts run etcd" },
        flags: { value: "VERSION", choices: ["3.6", "3.4"], help: "the style of etcd's flags" },
        "compatible-with": {
          value: "VERSION",
          choices: ["3.7", "3.6"],
          help: "the release that the built-in etcd emulates",
        },
        etcd,
        labs,
      },
      examples: [
        "lab create demo",
        "lab create secure --members 5 --tls",
        "lab create kube --template kubeadm-workers",
        "lab create sites --zone dc1=m1,m2 --zone dc2=m3",
      ],
    },
    {
      name: "lab set-etcd",
      synopsis: "NAME",
      summary: "Choose the real etcd of a lab that is not open",
      description: "Without --etcd, the lab runs the built-in etcd.",
      operands: one("the name of a lab", "labs"),
      options: { etcd, labs },
      examples: ["lab set-etcd demo --etcd ./etcd-v3.6", "lab set-etcd demo"],
    },
    {
      name: "lab clone",
      synopsis: "NAME NEW-NAME",
      summary: "Copy a lab that is not open",
      operands: labAndNewName,
      options: { labs },
      examples: ["lab clone demo copy"],
    },
    {
      name: "lab rename",
      synopsis: "NAME NEW-NAME",
      summary: "Rename a lab that is not open",
      operands: labAndNewName,
      options: { labs },
      examples: ["lab rename copy scratch"],
    },
    {
      name: "lab delete",
      synopsis: "NAME",
      summary: "Delete a lab that is not open",
      description: "It asks you to confirm the name.",
      operands: one("the name of a lab", "labs"),
      options: { confirm: { value: "NAME", help: "the lab's name again, instead of the question" }, labs },
      examples: ["lab delete scratch --confirm scratch"],
    },
    {
      name: "lab save",
      synopsis: "NAME [FILE]",
      summary: "Save a lab to a file",
      operands: { min: 1, max: 2, expected: "the name of a lab and an optional file", complete: ["labs", "files"] },
      options: { labs },
      examples: ["lab save demo demo.qlab"],
    },
    {
      name: "lab open",
      synopsis: "FILE [NAME]",
      summary: "Import a saved lab into your library",
      operands: { min: 1, max: 2, expected: "a file and an optional name", complete: ["files"] },
      options: { labs },
      examples: ["lab open demo.qlab imported"],
    },
    {
      name: "lab export",
      synopsis: "NAME DIR --to TARGET",
      summary: "Write a lab's cluster and data for real etcd",
      description: "The lab must have been started at least once.",
      operands: { min: 2, max: 2, expected: "the name of a lab and a directory", complete: ["labs", "directories"] },
      options: {
        to: { value: "TARGET", choices: ["compose", "kubernetes"], help: "what will run the cluster" },
        host: { value: "HOST", help: "take the data from this host" },
        labs,
      },
      examples: ["lab export demo ./demo-compose --to compose"],
    },
  ],
};
