import { parseAllDocuments } from "yaml";

/** The objects of a YAML file for Kubernetes. */
export const parseManifests = (text: string): unknown[] => parseAllDocuments(text).map((document) => document.toJS());
